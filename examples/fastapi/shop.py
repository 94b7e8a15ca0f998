"""A shop with live prices, a visit counter and a report under a lock. Each instance registers its address."""

import logging
import os
from contextlib import asynccontextmanager
from uuid import uuid4

from fastapi import FastAPI, Request
from fastapi.responses import JSONResponse

from trivet import AsyncTrivet, TrivetError

ADDRESS = os.environ.get("SHOP_ADDRESS", "http://localhost:8080")

log = logging.getLogger("shop")
db = AsyncTrivet(timeout=20)


@asynccontextmanager
async def lifespan(app: FastAPI):
    async with db, db.view("shop/prices/") as prices, db.register(f"shop/instances/{uuid4()}", ADDRESS):
        yield {"prices": prices}


app = FastAPI(lifespan=lifespan)


@app.exception_handler(TrivetError)
async def report_failure(request: Request, error: TrivetError) -> JSONResponse:
    log.warning("%s has failed: %s", request.url.path, error)
    return JSONResponse({"error": type(error).__name__}, status_code=503)


@app.get("/prices")
async def get_prices(request: Request) -> dict:
    """Sends no request to Trivet, so it also works during an outage."""
    view = request.state.prices
    prices = {key.removeprefix(view.prefix): entry.json() for key, entry in view.snapshot.items()}
    return {"prices": prices, "current_at": view.current_at}


@app.post("/visits")
async def count_visit() -> dict:
    return {"visits": await db.increment("shop/visits")}


@app.post("/reports")
async def write_report() -> dict:
    """Only one instance at a time writes the report. The transaction fails if this instance has lost the lock."""
    async with db.lock("report", prefix="shop/locks/", wait=20) as lease:
        last = await db.get("shop/report")
        report = {
            "number": last.json()["number"] + 1 if last else 1,
            "instances": [entry.text async for entry in db.list("shop/instances/")],
        }
        await db.transaction().if_held(lease).put_json("shop/report", report).commit()
    return report
